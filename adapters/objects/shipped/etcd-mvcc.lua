-- etcd with versions of keys, compaction and reads at old revisions; the object of etcd's reports.
-- It has all that `etcd` has. An answer has the `revision` after the operation (only that if the operation has "partial": true), and:
--   range from, to, limit, revision,      {count, kvs: [{key, value, revision, version}, ...]} of from <= key < to, or of `from` alone;
--         keys_only                       nothing more if an older `revision` was asked for
--   txn compare, on_success, on_failure   {succeeded, results}
--       `compare` lists {key, revision} or {key, version}, 0 for no such key. The others list {"op": "put", key, value,
--       lease}, {"op": "delete", key} and {"op": "range", ...}, whose results are {}, {deleted} and {count, kvs}
--   leaseGrant lease, leaseRevoke lease   nothing more; a revoked lease takes its keys with it
-- These answer no revision:
--   compact revision, defragment          {}
--   snapshot, with the members of range   {count, kvs}; it waits until the store is at `revision`, and so judges what an old read found
-- A request for a revision that the store does not have is answered {refused: "compacted"} or {refused: "future"}.
-- With "no_versions": true an answer has no versions. With `creates`, a list, a change waits until it would create one of these revisions.
initial = { revision = 1, compacted = -1, keys = {}, leases = {} }
reads = { "range", "snapshot", "defragment" }

-- Each step copies the state, so a key's entry is one string: its revision, version, lease (0 for none), type of value, and value.
local ENTRY = "<jjjzs4"
local function entry_of(revision, version, lease, value)
  local kind = type(value) == "number" and math.type(value) or type(value)
  assert(kind == "string" or kind == "integer" or kind == "nil", "a value must be a string or an integer")
  return string.pack(ENTRY, revision, version, lease or 0, kind, tostring(value))
end
local function parts_of(entry)
  if not entry then return 0, 0, 0 end
  local revision, version, lease, kind, value = string.unpack(ENTRY, entry)
  return revision, version, lease, kind == "integer" and tonumber(value) or kind == "string" and value or nil
end

local function answer(state, op, result)
  if op.partial then result = {} end
  result.revision = state.revision
  return result
end
local function find(state, op, range)
  local count, kvs = 0, {}
  local function add(key)
    count = count + 1
    if range.limit and count > range.limit then return end
    local revision, version, _, value = parts_of(state.keys[key])
    kvs[count] = { key = key, revision = revision, value = not range.keys_only and value or nil,
                   version = not op.no_versions and version or nil }
  end
  if range.to then
    for key in pairs(state.keys) do  -- in the order of the keys
      if range.from <= key and (key < range.to or range.to == "\0") then add(key) end
    end
  elseif state.keys[range.from] then
    add(range.from)
  end
  return { count = count, kvs = kvs }
end
local function apply(state, op, step, revision)
  if step.op == "range" then return find(state, op, step) end
  local _, version = parts_of(state.keys[step.key])
  local put = step.op == "put"
  state.keys[step.key] = put and entry_of(revision, version + 1, step.lease, step.value) or nil
  if put or version > 0 then state.revision = revision end
  return put and {} or { deleted = math.min(version, 1) }
end
local function may_create(op, revision)
  for _, allowed in ipairs(op.creates or { revision }) do
    if allowed == revision then return true end
  end
end

function range(state, op)
  local revision = op.revision or state.revision
  if revision > state.revision then return { refused = "future" } end
  if revision < state.compacted then return { refused = "compacted" } end
  return answer(state, op, revision == state.revision and find(state, op, op) or {})
end
function snapshot(state, op)
  if op.revision ~= state.revision then return blocked end
  return find(state, op, op)
end
function txn(state, op)
  local result, next_revision = { succeeded = true, results = {} }, state.revision + 1
  if not may_create(op, next_revision) then return blocked end
  for _, wanted in ipairs(op.compare) do
    local revision, version = parts_of(state.keys[wanted.key])
    if revision ~= wanted.revision and version ~= wanted.version then result.succeeded = false end
  end
  local steps = result.succeeded and op.on_success or op.on_failure
  for _, step in ipairs(steps) do
    if step.lease and not state.leases[step.lease] then return answer(state, op, { refused = "no such lease" }) end
  end
  for i, step in ipairs(steps) do result.results[i] = apply(state, op, step, next_revision) end
  return answer(state, op, result)
end
function leaseGrant(state, op)
  state.leases[op.lease] = true
  return answer(state, op, {})
end
function leaseRevoke(state, op)
  local next_revision = state.revision + 1
  if not may_create(op, next_revision) then return blocked end
  for key, entry in pairs(state.keys) do
    if select(3, parts_of(entry)) == op.lease then apply(state, op, { op = "delete", key = key }, next_revision) end
  end
  if op.creates and state.revision < next_revision then return blocked end
  state.leases[op.lease] = nil
  return answer(state, op, {})
end
function compact(state, op)
  if op.revision <= state.compacted then return { refused = "compacted" } end
  if op.revision > state.revision then return { refused = "future" } end
  state.compacted = op.revision
  return {}
end
function defragment() return {} end
