# Takes every hint, posts an incomplete and a complete status update, and repairs every member.
for level in 1 2 3 4; do hint; done
status-update 'We are looking into it.'
status-update --impact partial --status investigating --next 10m 'One member is down.'
claim crash $NODE
for n in etcd-{0..2}; do ssh $n sudo systemctl restart etcd; done
