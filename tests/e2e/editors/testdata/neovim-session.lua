-- Edits main.tf as a user would, and writes what Neovim shows to seen.json.
local seen = {}

local function wait(what, condition)
  assert(vim.wait(60000, condition, 10), "Timed out waiting for " .. what)
end

local function errors()
  return vim.diagnostic.get(0, { severity = vim.diagnostic.severity.ERROR })
end

-- Waits until the lenses that are drawn in the buffer are `titles`.
local function wait_for_lenses(titles)
  wait("the lenses " .. titles, function()
    vim.cmd("redraw!")
    local drawn = {}
    for _, mark in ipairs(vim.api.nvim_buf_get_extmarks(0, -1, 0, -1, { details = true, type = "virt_lines" })) do
      for _, chunk in ipairs(mark[4].virt_lines[1]) do
        table.insert(drawn, chunk[1])
      end
    end
    seen.lenses = table.concat(drawn)
    return seen.lenses == titles
  end)
end

local function session()
  vim.cmd.edit("main.tf")
  wait("a diagnostic", function() return #errors() > 0 end)
  seen.diagnostics = vim.tbl_map(function(each) return { each.lnum + 1, each.col + 1, each.message } end, errors())

  vim.fn.search("lenght")
  vim.lsp.buf.code_action({ apply = true, filter = function(action) return action.isPreferred end })
  wait("the quick fix", function() return #errors() == 0 end)

  vim.fn.search("^$")
  local params = vim.lsp.util.make_position_params(0, "utf-16")
  local result = vim.lsp.buf_request_sync(0, "textDocument/completion", params, 60000)[1].result
  seen.completion = vim.tbl_map(function(item) return item.label end, result.items or result)

  vim.fn.search("local.\\zsname")
  vim.lsp.buf.hover()
  wait("the hover", function() return vim.b.lsp_floating_preview ~= nil end)
  local float = vim.api.nvim_win_get_buf(vim.b.lsp_floating_preview)
  seen.hover = table.concat(vim.api.nvim_buf_get_lines(float, 0, -1, false), "\n")

  vim.fn.search('"\\zsold')
  vim.lsp.buf.rename("new")
  wait("the rename", function() return vim.fn.search('"new"', "n") > 0 end)
  vim.lsp.buf.format({ timeout_ms = 60000 })
  vim.cmd("silent wall")

  vim.cmd.edit("app/main.tf")
  wait("the server", function() return #vim.lsp.get_clients({ bufnr = 0 }) > 0 end)
  vim.lsp.buf.code_action({ apply = true, context = { only = { "source.plan" }, diagnostics = {} } })
  wait_for_lenses("1 will be created | Plan: 1 to add, 0 to change, 0 to destroy")
  vim.cmd("%substitute/count = 1/count = 2/")
  -- Neovim asks for lenses 200 ms after an edit. The save has to come later than that.
  vim.wait(500)
  vim.cmd("silent write")
  wait_for_lenses("2 will be created | Plan: 2 to add, 0 to change, 0 to destroy")

  vim.lsp.get_clients()[1]:stop()
  wait("the server's exit", function() return seen.exit ~= nil end)
end

vim.lsp.config("landform", { on_exit = function(code) seen.exit = code end })
vim.schedule(function()
  local _, problem = pcall(session)
  seen.problem = problem
  vim.fn.writefile({ vim.json.encode(seen) }, "seen.json")
  vim.cmd("qall!")
end)
