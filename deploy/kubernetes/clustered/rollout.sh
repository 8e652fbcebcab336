#!/usr/bin/env bash
# Replaces the outdated pods of a StatefulSet with durable shared data, in kubectl's current namespace.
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

refuse_strategy() {
  cat >&2 <<EOF
The updateStrategy of $name must be OnDelete, was $strategy: the current manifest has not been applied.
Run this command, apply the manifest, and run this script again:
kubectl patch statefulset $name -p '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}'
EOF
  exit 1
}

reported=
report() {
  [ "$1" = "$reported" ] || echo "$1"
  reported=$1
}

set_fields='{.metadata.namespace},{.metadata.uid},{.spec.updateStrategy.type},{.metadata.generation},'
set_fields+='{.status.observedGeneration},{.status.updateRevision},{.spec.replicas}'
pod_fields='{range .items[*]}{.metadata.ownerReferences[?(@.controller==true)].uid},{.metadata.name},'
pod_fields+='{.metadata.labels.controller-revision-hash},{.metadata.deletionTimestamp},'
pod_fields+='{.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}'
evicted=0
while :; do
  status=$(kubectl get statefulset "$name" -o "jsonpath=$set_fields")
  IFS=, read -r namespace uid strategy generation observed revision replicas <<<"$status"
  [ "$strategy" = OnDelete ] || refuse_strategy
  if [ "$generation" = "$observed" ]; then
    # The pods decide, because the counts in the status include those that are terminating or surplus.
    pods=$(kubectl get pods -l controller-revision-hash -o "jsonpath=$pod_fields")
    owned=0 finished=0 outdated=
    while IFS=, read -r owner pod hash deleted ready; do
      [ "$owner" = "$uid" ] || continue
      owned=$((owned + 1))
      [ -z "$deleted" ] || continue
      if [ "$hash" != "$revision" ]; then
        outdated+="$pod "
      elif [ "$ready" = True ]; then
        finished=$((finished + 1))
      fi
    done <<<"$pods"
    if [ "$owned" = "$replicas" ] && [ "$finished" = "$replicas" ]; then
      if [ "$evicted" = 0 ]; then
        echo "No pod of $name was replaced: all $replicas are ready and already have its pod template."
        echo "If you expected an update, check that kubectl apply succeeded and changed the template."
      else
        echo "All $replicas pods of $name are current and ready"
      fi
      exit
    fi
    for pod in $outdated; do
      if evict "$pod"; then
        evicted=$((evicted + 1))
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
