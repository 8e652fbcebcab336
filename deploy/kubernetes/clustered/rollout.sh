#!/usr/bin/env bash
# Replaces the outdated pods of the StatefulSet in statefulset.yaml, in kubectl's current namespace.
# It evicts them, so the disruption budget makes it wait whenever a stop would cost the quorum.
# It ends when all pods are current and ready, and can be interrupted and run again.
set -euo pipefail

if [ $# != 1 ] || [[ $1 == -* ]]; then
  echo "Usage: $0 STATEFULSET" >&2
  exit 2
fi
name=$1

evict() { # Fails if the pod has to wait.
  local answer
  answer=$(kubectl create --raw "/api/v1/namespaces/$namespace/pods/$1/eviction" -f - 2>&1 \
    <<<"{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"$1\"}}") && return
  case $answer in
    *TooManyRequests* | *NotFound*) return 1 ;;
    *) echo "Cannot evict $1: $answer" >&2 && exit 1 ;;
  esac
}

reported=
report() {
  [ "$1" = "$reported" ] || echo "$1"
  reported=$1
}

fields='{.metadata.namespace},{.metadata.generation},{.status.observedGeneration},'
fields+='{.status.updateRevision},{.spec.replicas},{.status.updatedReplicas},{.status.readyReplicas}'
while :; do
  status=$(kubectl get statefulset "$name" -o "jsonpath=$fields")
  IFS=, read -r namespace generation observed revision replicas updated ready <<<"$status"
  if [ "$generation" = "$observed" ]; then
    if [ "${updated:-0}" = "$replicas" ] && [ "${ready:-0}" = "$replicas" ]; then
      echo "All $replicas pods of $name are current and ready"
      exit
    fi
    outdated=$(kubectl get pods -l "app.kubernetes.io/name=$name,controller-revision-hash!=$revision" \
      -o 'go-template={{range .items}}{{if not .metadata.deletionTimestamp}}{{.metadata.name}} {{end}}{{end}}')
    for pod in $outdated; do
      if evict "$pod"; then
        report "Evicted $pod"
        continue 2
      fi
    done
    if [ -n "$outdated" ]; then
      report "Waiting for the disruption budget to allow the eviction of one of: ${outdated% }"
    else
      report "Waiting for the new pods to become ready"
    fi
  fi
  sleep 1
done
