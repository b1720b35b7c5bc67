#!/usr/bin/env bash
# One unit of work for './highwater chaos' and './highwater load'. If it fails, it runs again with the same HIGHWATER_KEY.
# What it prints becomes a line in the receipts that check.sh reads.
set -euo pipefail

# The venue refuses every fifth meeting, so that sagas compensate too.
seats=$((HIGHWATER_NUMBER % 5 * 5 + 1))

meeting=$(curl --fail --silent --show-error --max-time 30 "$HIGHWATER_URL_MEETINGS/meetings" \
  ${HIGHWATER_TOKEN:+--oauth2-bearer "$HIGHWATER_TOKEN"} -H "Idempotency-Key: $HIGHWATER_KEY" \
  -H 'Content-Type: application/json' -d "{\"title\": \"Trial\", \"seats\": $seats}")

id='"id":"([^"]+)"'
[[ $meeting =~ $id ]]
echo "${BASH_REMATCH[1]} $seats"
