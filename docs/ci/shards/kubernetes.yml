# Runs the gate in eight pods, each with its own server.
#     kubectl create -f kubernetes.yml && kubectl wait --for=condition=complete --timeout=1h job/gate-shards
# If that succeeds, run `clio gate --merge shards` in a pod with the same image, directory and volume. Only the merge produces the verdict.
# The image needs Clio (clio/install.sh), and /project must contain your server and the directory clio/. All pods must be able to write to the volume `gate`.
apiVersion: batch/v1
kind: Job
metadata: {name: gate-shards}
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  template:
    spec:
      restartPolicy: OnFailure
      containers:
        - name: shard
          image: example.org/our-server
          workingDir: /project
          command:
            - sh
            - -ec
            - |
              shard=$((JOB_COMPLETION_INDEX + 1))
              rm -rf "shards/$shard"
              # A failing pod would stop the other shards too. The merge reports any shard that failed.
              clio/with-server.sh clio gate clio/gate.json --shard "$shard/8" --out "shards/$shard" || true
          volumeMounts: [{name: shards, mountPath: /project/shards}]
      volumes: [{name: shards, persistentVolumeClaim: {claimName: gate}}]
