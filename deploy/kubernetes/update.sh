#!/bin/sh
# Replaces the outdated pods of a StatefulSet, one by one: update.sh NAME [kubectl options]
#
# Each pod is evicted, so the disruption budget decides: no pod goes while another member is down or catches up.
# If two or more pods stay unready for a minute, the script names them and exits with 1.
# It is safe to interrupt this script and to run it again.
set -eu
name=${1:?Usage: update.sh NAME [kubectl options]}
shift

# Without the budget, all pods would go at once.
allowed=$(kubectl "$@" get poddisruptionbudget "$name" -o jsonpath='{.spec.maxUnavailable}')
[ "$allowed" = 1 ] || { echo "The disruption budget $name must have maxUnavailable: 1" >&2; exit 1; }

last=
blocked=0
while :; do
    state=$(kubectl "$@" get statefulset "$name" -o go-template='{{.metadata.namespace}} {{.metadata.generation}}
        {{- " "}}{{.status.observedGeneration}} {{.status.updateRevision}} {{.spec.replicas}} {{or .status.readyReplicas 0}}
        {{- " "}}{{or .status.updatedReplicas 0}}')
    read -r namespace generation observed revision wanted ready updated <<END
$state
END
    if [ "$generation" = "$observed" ]; then
        pods=$(kubectl "$@" get pods -l "app=$name" \
            -o jsonpath='{range .items[*]} {.metadata.name}={.status.conditions[?(@.type=="Ready")].status}{end}')
        unready=
        ordinal=0
        while [ "$ready" -lt "$wanted" ] && [ "$ordinal" -lt "$wanted" ]; do
            case "$pods " in
                *" $name-$ordinal=True "*) ;;
                *) unready="$unready $name-$ordinal" ;; # Also a pod that does not exist.
            esac
            ordinal=$((ordinal + 1))
        done
        progress="$updated of $wanted pods are up to date, and $ready are ready${unready:+; waiting for$unready}"
        [ "$progress" = "$last" ] || echo "$progress"
        last=$progress
        [ "$updated $ready" != "$wanted $wanted" ] || exit 0

        # With two unready pods, the budget refuses to evict any running pod. An election causes that only briefly.
        if [ $((wanted - ready)) -ge 2 ]; then blocked=$((blocked + 1)); else blocked=0; fi
        if [ "$blocked" -gt 30 ] && [ -n "$unready" ]; then
            echo "The update cannot go on, because these pods are not ready:$unready" >&2
            echo "Repair them, or delete them one at a time if the new manifest does that. Then run this again." >&2
            exit 1
        fi

        outdated=$(kubectl "$@" get pods -l "app=$name,controller-revision-hash!=$revision" -o jsonpath='{.items[*].metadata.name}')
        for pod in $outdated; do
            eviction='{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "'$pod'"}}'
            if ! answer=$(echo "$eviction" | kubectl "$@" create --raw "/api/v1/namespaces/$namespace/pods/$pod/eviction" -f - 2>&1); then
                case $answer in
                    *TooManyRequests* | *NotFound*) ;; # The budget allows it later, or the pod is gone.
                    *) echo "$answer" >&2; exit 1 ;;
                esac
            fi
        done
    fi
    sleep 2
done
