-- A register whose writes answer the previous value.
--   write value   answers the value before it, or null
--   read          answers the value, or null
--   delete        answers the value before it, or null

reads = { "read" }  -- they never change the state

function initial(key, given)
  if given == nil then given = null end
  return { value = given }
end

function write(state, op)
  local previous = state.value
  state.value = op.value
  return previous
end

function delete(state)
  return write(state, { value = null })
end

function read(state)
  return state.value
end

function workload(client)
  if client.reads then return { op = "read" } end
  return { op = "write", value = client.value }
end
