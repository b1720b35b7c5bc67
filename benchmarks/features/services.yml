
features:
  port: 8052
  database: features
  external: true
  reads: [single, list, keys, fragile, model, commands, replies]
  writes: [unread, single, list, keys, fragile, model, commands, replies]
  groups: [single, list, keys, fragile, model, commands]
