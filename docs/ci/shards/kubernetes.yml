# The gate in eight pods, each with its own server.
#     kubectl create -f kubernetes.yml && kubectl wait --for=condition=complete --timeout=1h job/gate-shards
# If that succeeds, run `clio gate --merge shards` in a pod with the same image, folder and volume. Only the merge gives the verdict.
# The image has Clio (clio/install.sh), and your server and the folder clio/ in /project. Many pods must be able to write to the volume `gate`.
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
              # A failing pod would end the other shards too. The merge names a shard that failed.
              clio/with-server.sh clio gate clio/gate.json --shard "$shard/8" --out "shards/$shard" || true
          volumeMounts: [{name: shards, mountPath: /project/shards}]
      volumes: [{name: shards, persistentVolumeClaim: {claimName: gate}}]
