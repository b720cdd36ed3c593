-- A text whose updates answer the new text.
--   write value    answers the text after it
--   append value   answers the text after it
--   read           answers the text

reads = { "read" }  -- they never change the state

function initial(key, given)
  return { text = given or "" }
end

function write(state, op)
  state.text = op.value
  return state.text
end

function append(state, op)
  state.text = state.text .. op.value
  return state.text
end

function read(state)
  return state.text
end

function workload(client)
  if client.reads then return { op = "read" } end
  return { op = "append", value = client.value .. "," }
end
