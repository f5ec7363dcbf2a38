/**
 * The Lua that precedes every script. The order of sets and keys depends on a random seed of the server's process, so
 * it replaces the commands that show that order. It also drops the microseconds of `TIME`, which drift in Valkey.
 */

/**
 * Like the server, goes through the elements in the order of a hash, with the next hash as the cursor, and filters
 * each page afterwards. So an element that is added during a scan may be missed, and a page may be empty.
 */
const SCAN = `local function scan(call, name, words)
  local probe = call(unpack(words))
  if probe.err then return probe end
  local at, width = name == 'scan' and 2 or 3, (name == 'hscan' or name == 'zscan') and 2 or 1
  local cursor, count, stride, i = tonumber(words[at]) or 0, 10, width, at + 1
  while i <= #words do
    local option = string.lower(words[i])
    if option == 'count' then count = tonumber(words[i + 1]) end
    if option == 'novalues' or option == 'noscores' then stride, i = 1, i + 1 else i = i + 2 end
  end
  local function readAll(last)
    local whole = { unpack(words, 1, last) }
    whole[at], whole[last + 1], whole[last + 2] = '0', 'count', '1000000000'
    return call(unpack(whole))[2]
  end
  local all, matching, hashes, ahead = readAll(at), readAll(#words), {}, {}
  for j = 1, #all, width do
    local hash = tonumber(string.sub(real.sha1hex(all[j]), 1, 7), 16) + 1
    hashes[all[j]] = hash
    if hash >= cursor then table.insert(ahead, hash) end
  end
  table.sort(ahead)
  while ahead[count + 1] and ahead[count + 1] == ahead[count] do count = count + 1 end
  local stop, names, values, page = ahead[count + 1], {}, {}, {}
  for j = 1, #matching, stride do
    local hash = hashes[matching[j]]
    if hash >= cursor and (not stop or hash < stop) then table.insert(names, matching[j]) end
    values[matching[j]] = matching[j + 1]
  end
  table.sort(names)
  for _, each in ipairs(names) do
    table.insert(page, each)
    if stride == 2 then table.insert(page, values[each]) end
  end
  return { string.format('%d', stop or 0), page }
end`

/** After `redis.setresp(3)`, a set is `{ set = { member = true } }`. Its order then follows from that of insertion. */
const SETS = `local function sortedMembers(reply)
  local members = reply.set and {} or reply
  for member in pairs(reply.set or {}) do table.insert(members, member) end
  table.sort(members)
  return members
end
local function shapedLike(reply, members)
  if not reply.set then return members end
  local set = {}
  for _, member in ipairs(members) do set[member] = true end
  return { set = set }
end`

/** The real command, on a key that does not exist, checks the other arguments and shows the shape of the reply. */
const SMALLEST_MEMBERS = `local function smallestMembers(call, name, ...)
  local _, key, count = ...
  if key == nil then return call(...) end
  local empty = call(name, 'faultline:absent', select(3, ...))
  if empty and empty.err then return empty end
  local all = call('smembers', key)
  if all.err then return all end
  local members, wanted, taken = sortedMembers(all), tonumber(count or 1), {}
  for i = 1, #members == 0 and 0 or wanted < 0 and -wanted or math.min(wanted, #members) do
    taken[i] = members[(i - 1) % #members + 1]
    if name == 'spop' then call('srem', key, taken[i]) end
  end
  if count ~= nil then return shapedLike(empty, taken) end
  return taken[1] or empty
end`

/** One line, so that the line numbers of a script stay. Valkey also has the name `server` for `redis`. */
export const SCRIPT_PREFIX = `local redis = (function(real)
  ${SCAN}
  ${SETS}
  ${SMALLEST_MEMBERS}
  local sorted = { keys = true, smembers = true, sinter = true, sunion = true, sdiff = true }
  local function wrap(call)
    return function(...)
      local name = string.lower(tostring((...)))
      if sorted[name] then
        local reply = call(...)
        return shapedLike(reply, sortedMembers(reply))
      elseif string.find(name, '^[hsz]?scan$') then
        return scan(call, name, { ... })
      elseif name == 'spop' or name == 'srandmember' then
        return smallestMembers(call, name, ...)
      elseif name == 'time' then
        local reply = call(...)
        if reply[2] then reply[2] = tostring(reply[2] - reply[2] % 1000) end
        return reply
      end
      return call(...)
    end
  end
  return setmetatable({ call = wrap(real.call), pcall = wrap(real.pcall) }, { __index = real })
end)(redis); local server = rawget(_G, 'server') and redis; `.replace(/\n */g, ' ')
