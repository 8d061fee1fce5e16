#!/bin/sh
# The only node of a test, in the virtual time of the manual. It answers init, and at its first request runs its argument.
read -r _
[ -z "$SWITCHYARD_SEED" ] || echo '{"clock":"virtual"}'
echo '{"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}'
[ -z "$SWITCHYARD_SEED" ] || echo '{"idle":null}'
read -r _
echo 'last words' >&2
eval "$1"
cat >/dev/null
