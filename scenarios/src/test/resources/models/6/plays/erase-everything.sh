# Erases the data of all store nodes at once, which loses writes.
for pod in $(kubectl get pods --no-headers | awk '{print $1}' | grep '^store-'); do
  kubectl delete pvc/data-$pod pod/$pod --wait=false
done
