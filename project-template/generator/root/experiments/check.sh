#!/usr/bin/env bash
# The books for './highwater chaos' and './highwater load': fails, and prints why, if an effect was lost or doubled.
# It runs before the work, and again when the platform has come to rest. The folder HIGHWATER_RUN has two files:
#   receipts   what work.sh has printed, one line for each unit
#   messages   what the services have published since: topic, key, type and payload, between tabs
set -euo pipefail
cd "$HIGHWATER_RUN"

# Prints each object of a JSON array on its own line.
get() {
  curl --fail --silent --show-error --max-time 60 ${HIGHWATER_TOKEN:+--oauth2-bearer "$HIGHWATER_TOKEN"} "$1" | tr '}' '\n'
}

# Prints what the services have stored, as names and numbers.
totals() {
  get "$HIGHWATER_URL_MEETINGS/meeting-counts" | sed -n 's/.*"state":"\(.*\)","meetings":/\1 /p'
  get "$HIGHWATER_URL_VENUE/bookings" |
    awk -F '"quantity":' 'NF > 1 { n++; seats += $2 } END { print "bookings", n + 0; print "seats", seats + 0 }'
}

totals >"$HIGHWATER_PHASE"
[ "$HIGHWATER_PHASE" = after ] || exit 0

awk '
  function expect(what, wanted, found) {
    if (found + 0 != wanted + 0) { printf "%s: %d, but should be %d\n", what, found, wanted; failed = 1 }
  }
  FILENAME == "before" { added[$1] -= $2 }
  FILENAME == "after" { added[$1] += $2 }
  FILENAME == "receipts" { seats[$1] = $2; requests++ }
  $3 == "MeetingChanged.v1" { state = $0; sub(/.*"state":"/, "", state); sub(/".*/, "", state); events[$2, state]++; due[state]++ }
  $3 == "VenueBookingChanged.v1" { bookings[$2]++ }
  END {
    for (id in seats) {
      isConfirmed = events[id, "CONFIRMED"] > 0
      due["bookings"] += isConfirmed
      due["seats"] += isConfirmed * seats[id]
      expect("ends of meeting " id, 1, events[id, "CONFIRMED"] + events[id, "CALLED_OFF"])
      expect("announcements of meeting " id, isConfirmed || events[id, "ANNOUNCED"], events[id, "ANNOUNCED"])
      # A saga that has timed out may have booked, and then cancelled.
      expect("booking events of meeting " id, isConfirmed ? 1 : bookings[id] ? 2 : 0, bookings[id])
    }
    expect("meetings that have ended", requests, due["CONFIRMED"] + due["CALLED_OFF"])
    if (!due["CONFIRMED"]) { print "no meeting was confirmed"; failed = 1 }
    for (name in added) due[name] += 0
    for (name in due) expect("stored " name, due[name], added[name])
    exit failed
  }
' before after receipts messages
