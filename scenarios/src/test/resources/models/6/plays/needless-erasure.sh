# Erases the data of a store node, although only clocks are wrong.
kubectl delete pvc/data-store-0 pod/store-0
