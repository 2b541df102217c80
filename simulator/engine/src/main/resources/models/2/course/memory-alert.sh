# Stops the largest process, unless it is the server.
largest=$(ssh $NODE ps aux --sort=-%mem | head -2 | tail -1)
claim memory $NODE

if echo "$largest" | grep -q etcd; then
  escalate application --node $NODE --evidence "etcd leaks memory: $largest"
  until escalate status | grep -i resolved; do sleep 30; done
else
  ssh $NODE sudo kill $(echo "$largest" | awk '{print $2}')
fi
ssh $NODE free -h
