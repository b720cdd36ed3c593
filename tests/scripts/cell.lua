-- A register as a user's object, which object_store.py serves.
reads = { "get" }
initial = {}

function put(state, op) state.value = op.value end

function get(state) return state.value end

function workload(client)
  if client.reads then return { op = "get" } end
  return { op = "put", value = client.value }
end
