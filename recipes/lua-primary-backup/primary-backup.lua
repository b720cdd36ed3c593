-- The lecture's primary-backup protocol.
--
-- The manager announces views, each with a primary and its backups. The primary orders all operations, and responds once every
-- backup has the state that the operation saw. A new primary first copies its state to the backups. It serves only while it
-- has the manager's lease, so there are never two primaries that serve.

protocol = {
  about = "The primary orders all operations, and responds when every backup has the writes so far.",
  guarantees = { "linearizable" },
  writes = "primary",
  reads = "primary",
  explore = "W,R",
  mutants = {
    ["early-ack"] = "the primary responds before the backups have the write",
    ["one-backup"] = "the primary waits only for the fastest backup, although any backup may become the next primary",
  },
}

local function apply(node, write)
  node.store.position = node.store.position + 1
  node.store.data[write.key] = write.value
  persist("store", node.store) -- whatever follows waits until this is on disk
  applied(write, node.store.position)
  explain("applies the write of ", write.value)
end

-- Responds to the waiting requests whose position every backup has reached.
local function respond(node)
  local everywhere = node.store.position
  for _, backup in ipairs(node.view.backups) do everywhere = math.min(everywhere, node.held[backup] or -1) end
  for _, held in pairs(mutant == "one-backup" and node.held or {}) do everywhere = math.max(everywhere, held) end
  if everywhere >= 0 then view_ready() end
  while node.waiting[1] and (node.waiting[1].position <= everywhere or mutant == "early-ack") do
    local done = table.remove(node.waiting, 1)
    reply(done.request, { value = done.value })
  end
end

function on_start(node, disk)
  node.store = disk.store or { position = 0, data = {} }
  node.view = { number = 0 }
end

function on_view(node, view)
  node.view, node.held, node.waiting, node.has_state = view, {}, {}, false
  if view.primary ~= node.id then return cancel_timer("retry") end
  on_timer(node)
  respond(node)
end

function on_request(node, request)
  if node.view.primary ~= node.id then return redirect(request, node.view.primary) end
  if not has_lease() then return redirect(request) end -- another node may have taken over
  if request.op == "write" then
    apply(node, request)
    for _, backup in ipairs(node.view.backups) do
      send(backup, { type = "update", view = node.view.number, position = node.store.position, write = request })
    end
  end
  table.insert(node.waiting, { request = request, position = node.store.position, value = node.store.data[request.key] })
  respond(node)
end

function on_message(node, message, from)
  if message.view ~= node.view.number then return explain("ignores it, because it is from another view") end
  if message.type == "ack" then
    node.held[from] = math.max(node.held[from] or 0, message.position)
    return respond(node)
  elseif message.type == "state" and (not node.has_state or message.store.position > node.store.position) then
    node.store, node.has_state = message.store, true
    persist("store", node.store)
    applied_snapshot(from, node.store.position)
  elseif message.type == "update" and node.has_state and message.position == node.store.position + 1 then
    apply(node, message.write)
  end
  if node.has_state then send(from, { type = "ack", view = node.view.number, position = node.store.position }) end
end

-- Sends the whole state to each backup that is new or behind.
function on_timer(node, name)
  for _, backup in ipairs(node.view.backups) do
    if node.held[backup] ~= node.store.position then send(backup, { type = "state", view = node.view.number, store = node.store }) end
  end
  set_timer("retry", 20)
end
