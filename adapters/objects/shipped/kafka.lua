-- Logs of messages with offsets, as in Maelstrom's kafka workload.
--   send key, value   answers the offset of the message op.value
--   poll offsets      answers pairs of offset and message by key: {"a":[[2,9],[3,5]]}.
--                     op.offsets is optional and says where the client asked each key to begin
--   assign value      gives the client a list of keys to poll, and may answer their committed offsets.
--                     With op["seek-to-beginning?"], all keys start at 0 and the polls that follow are final
--   crash             replaces the client
--
-- In Jepsen's files, an assign's answer is op.committed. Clio ignores op.commit, op.unseen and op["poll-ms"].
--
-- A server may leave gaps, delay messages and answer any number of them, so no single order describes it.
-- Clio knows this script by its code and judges it with the model kafka, which never calls these functions.

reads = { "poll" }
initial = {}

-- A poll spans several keys, so all of them are one object.
function key() end

local function refuse()
  error("only clio check -m kafka judges this object")
end

function send() refuse() end
function poll() refuse() end
function assign() refuse() end
function crash() refuse() end
