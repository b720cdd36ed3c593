-- Chain replication with local reads (van Renesse and Schneider, OSDI 2004).
--
-- The nodes form the chain n0, n1, ... The head, n0, orders the writes, and each node passes them on to the next.
-- The head acknowledges a write once the tail has it. Each client always reads at the same node.
-- While a node is down, writes wait.

protocol = {
  about = "Writes travel along a chain of nodes, and each client reads at its own node.",
  guarantees = { "sequential", "eventual" },
  writes = "primary",
  reads = "sticky",
  explore = "W0W0R0,W1",
  mutants = {
    ["early-ack"] = "the head acknowledges a write before the other nodes have it",
    ["applies-on-arrival"] = "a node applies each write when it arrives, even if it is late or a duplicate",
  },
}

local function forward(node, position)
  send(node.id + 1, { type = "forward", position = position, write = node.log[position] })
  set_timer("retry", 20)
end

-- Notes that the tail has all writes up to this position, and passes that on towards the head.
local function acknowledge(node, position)
  for done = node.acknowledged + 1, position do
    if node.id == 0 then reply(node.log[done]) end
  end
  node.acknowledged = math.max(node.acknowledged, position)
  if node.id > 0 then send(node.id - 1, { type = "ack", position = node.acknowledged }) end
end

local function append(node, write)
  local position = #node.log + 1
  node.log[position] = write
  node.data[write.key] = write.value
  persist(position, write) -- whatever follows waits until this is on disk
  applied(write, position)
  explain("applies the write of ", write.value, " at position ", position)
  if node.id == node.count - 1 then acknowledge(node, position) else forward(node, position) end
end

function on_start(node, disk)
  node.log, node.data, node.early, node.acknowledged = disk, {}, {}, 0
  for _, write in ipairs(node.log) do node.data[write.key] = write.value end
  if node.id == node.count - 1 then node.acknowledged = #node.log end
  if node.acknowledged < #node.log then set_timer("retry", 20) end
end

function on_request(node, request)
  if request.op == "read" then return reply(request, { value = node.data[request.key] }) end
  if node.id ~= 0 then return redirect(request, 0) end
  append(node, request)
  if mutant == "early-ack" then reply(request) end
end

function on_message(node, message, from)
  if message.type == "ack" then return acknowledge(node, message.position) end
  if mutant == "applies-on-arrival" then node.data[message.write.key] = message.write.value end
  if message.position <= #node.log then return acknowledge(node, 0) end -- a duplicate: the ack may have been lost
  node.early[message.position] = message.write
  while node.early[#node.log + 1] do
    append(node, node.early[#node.log + 1])
    node.early[#node.log] = nil
  end
end

function on_timer(node, name)
  for position = node.acknowledged + 1, math.min(#node.log, node.acknowledged + 20) do forward(node, position) end
end

function invariant(nodes)
  for id, node in pairs(nodes) do
    local previous = nodes[id - 1]
    if previous and #previous.log < #node.log then return "n" .. id .. " has a write that its predecessor lacks" end
  end
end
