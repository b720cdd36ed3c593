-- A causally consistent store with vector clocks (Ahamad et al. 1995; Lloyd et al. 2011).
--
-- Every node accepts writes, and responds at once. A write carries the vector clock of its origin, which counts the writes that
-- it depends on. Another node applies it only after those. Of two writes to one key, the one with the later clock wins.

protocol = {
  about = "Every node accepts writes, and applies another node's write once it has all the writes that this one depends on.",
  guarantees = { "causal-convergent", "eventual" },
  writes = "local",
  reads = "sticky",
  explore = "W0,R0W1,R1R0",
  mutants = {
    ["ignores-dependencies"] = "a node applies each origin's writes in order, but does not wait for those of other origins",
    ["forgets-own-writes"] = "a node does not persist the writes that it accepts, so it loses them in a crash",
  },
}

-- A total order that respects causality: the sum of the vector clock, and then the origin.
local function rank(node, write)
  local sum = 0
  for _, count in pairs(write.clock) do sum = sum + count end
  return sum * node.count + write.origin
end

local function apply(node, write)
  node.clock[write.origin] = write.clock[write.origin]
  if write.origin == node.id then node.own[write.clock[node.id]] = write end
  local key, order = write.request.key, rank(node, write)
  if not node.data[key] or order > node.data[key].order then node.data[key] = { value = write.request.value, order = order } end
end

local function store(node, write)
  apply(node, write)
  if mutant ~= "forgets-own-writes" or write.origin ~= node.id then persist(write.origin .. ":" .. write.clock[write.origin], write) end
  applied(write.request)
  explain("applies the write of ", write.request.value, " from n", write.origin)
end

local function is_ready(node, write)
  for id, count in pairs(write.clock) do
    if id ~= write.origin and count > node.clock[id] and mutant ~= "ignores-dependencies" then return false end
  end
  return true
end

-- Applies the waiting writes whose dependencies have arrived.
local function catch_up(node)
  for origin = 0, node.count - 1 do
    local write = node.waiting[origin][node.clock[origin] + 1]
    if write and is_ready(node, write) then
      node.waiting[origin][node.clock[origin] + 1] = nil
      store(node, write)
      return catch_up(node)
    end
  end
end

function on_start(node, disk)
  node.clock, node.waiting, node.acknowledged, node.own, node.data = {}, {}, {}, {}, {}
  for id = 0, node.count - 1 do
    node.clock[id], node.waiting[id], node.acknowledged[id] = 0, {}, 0
    while disk[id .. ":" .. node.clock[id] + 1] do apply(node, disk[id .. ":" .. node.clock[id] + 1]) end
  end
  if #node.own > 0 then set_timer("retry", 20) end
end

function on_request(node, request)
  if request.op == "read" then return reply(request, { value = (node.data[request.key] or {}).value }) end
  local write = { request = request, origin = node.id, clock = table.move(node.clock, 0, node.count - 1, 0, {}) }
  write.clock[node.id] = node.clock[node.id] + 1
  store(node, write)
  reply(request)
  broadcast({ type = "replicate", write = write })
  set_timer("retry", 20)
end

function on_message(node, message, from)
  if message.type == "ack" then
    node.acknowledged[from] = math.max(node.acknowledged[from], message.count)
    return
  end
  local number = message.write.clock[from]
  if number > node.clock[from] then node.waiting[from][number] = message.write end
  catch_up(node)
  send(from, { type = "ack", count = node.clock[from] })
end

function on_timer(node, name)
  for id, count in pairs(node.acknowledged) do
    for number = count + 1, id == node.id and 0 or math.min(#node.own, count + 64) do
      send(id, { type = "replicate", write = node.own[number] })
      set_timer("retry", 20)
    end
  end
end
