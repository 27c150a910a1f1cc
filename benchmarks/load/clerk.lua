-- One clerk for each of wrk's threads. The argument is the folder that `Trial.start` wrote.
-- Each answer is logged as: kind, outcome, seconds since the start, seconds taken, what was acknowledged.
local ffi = require("ffi")
ffi.cdef("typedef struct { long s; long ns; } moment; int clock_gettime(int, moment *);")
local moment = ffi.new("moment")
local function now()
  ffi.C.clock_gettime(1, moment)
  return tonumber(moment.s) + tonumber(moment.ns) / 1e9
end

local threads = 0
function setup(thread)
  thread:set("id", threads)
  threads = threads + 1
end

local me, log, began, sent, pause, text, created, has_saved
local at, serial = 1, 0

function init(args)
  me = dofile(args[1] .. "/" .. id .. ".lua")
  log = assert(io.open(args[1] .. "/" .. id .. ".log", "w"))
  log:setvbuf("line")
  math.randomseed(id + 1)
  began, pause = now(), math.random() * me.pause
end

function delay()
  return math.floor(pause * 1000)
end

local function encode(value)
  return (value:gsub("%W", function(one) return ("%%%02X"):format(one:byte()) end))
end

-- wrk also calls this to check the script, and again after a broken connection. Only an answer moves on.
function request()
  local kind, paper = me.steps[at], "/paket/" .. me.package .. "/naskah/hps"
  local headers = { Authorization = "Bearer " .. me.key, Connection = "close" }
  serial, sent = serial + 1, now()
  text = me.name .. "-" .. serial
  if kind == "save" then
    headers["Accept"], headers["Content-Type"] = "application/json", "application/x-www-form-urlencoded"
    local form = "tempat=" .. encode(me.place) .. "&dulu=" .. encode(me.typed) .. "&nilai=" .. text
    return wrk.format("POST", paper .. "/isi", headers, form)
  elseif kind == "create" then
    headers["Content-Type"] = "application/json"
    return wrk.format("POST", "/api/kasus?alasan_wakil=uji&atas_nama=" .. me.actors, headers, (me.purchase:gsub("@NAME@", text)))
  elseif kind == "issue" then
    return wrk.format("POST", "/api/kasus/" .. created .. "/naskah/hps/terbit", headers, "")
  end
  return wrk.format("GET", paper .. ({ paper = "", rak = "/rak", usul = "/usul", pdf = "/cetakan.pdf" })[kind], headers)
end

function response(status, _, body)
  local kind, outcome, said, took = me.steps[at], status < 300 and "ok" or tostring(status), "-", now() - sent
  if outcome == "ok" and kind == "save" then
    if body:find('^{"lembar"') then
      me.typed, said, has_saved = text, text, true
    else -- right only if an unanswered save was stored after all
      local stored = body:match('"kini":"(.-)"')
      outcome = not stored and "refused" or has_saved and "overtaken" or "late" -- late: by the run before
      me.typed = stored or me.typed
    end
  elseif outcome == "ok" and kind == "create" then
    created = body:match('^{"id":"?(%d+)')
  elseif outcome == "ok" and kind == "issue" then
    said = created .. " " .. body:match('{"id":"hps","judul".-"nomor":"(.-)"')
  end
  log:write(table.concat({ kind, outcome, sent - began, took, said }, "\t"), "\n")
  if outcome ~= "ok" then
    pause = 0.3
    return
  end
  at = at % #me.steps + 1
  -- A clerk keeps to their pace, so a slow server gets no less work.
  pause = me.steps[at] == "save" and math.max(0, (0.5 + math.random()) * me.pause - took) or 0
end
