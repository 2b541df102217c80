case $(curl -sS https://shop.example.com/products 2>&1) in
  *'Could not resolve'*)
    evidence=$(host shop.example.com 2>&1)
    claim dns ingress
    escalate network --service ingress --evidence "$evidence" ;;
  *'certificate has expired'*)
    certbot certificates
    claim certificate ingress
    certbot renew ;;
  *)
    if ! pods=$(kubectl describe pods -l app=ingress | grep .); then
      claim deleted-workload ingress
      kubectl apply -f ~/manifests/deployment-ingress.yaml
    elif echo "$pods" | grep 'Liveness probe failed'; then
      claim bad-probe ingress
      kubectl rollout undo deployment/ingress
    else
      kubectl describe service ingress | grep Selector
      claim wrong-selector ingress
      kubectl apply -f ~/manifests/service-ingress.yaml
    fi ;;
esac
until promql probe_success | grep '=> 1'; do sleep 15; done
