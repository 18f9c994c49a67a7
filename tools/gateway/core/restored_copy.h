// Keeps a backup that is started beside the real gateway from acting in its name. The database
// lists the places where its gateway has run: a machine and a settings file. A backup that is
// restored anywhere else may be a rehearsal. So it runs no job, sends nothing from its outbox and
// adds no dated backup, until a person confirms the loss with `recover --begin` or `--finish`.
// It still answers requests, because callers reach only the real gateway.
//
// Another tool's copy has no backup's mark, and counts as a move.

#pragma once

#include "tools/gateway/core/gateway.h"

#include <filesystem>

namespace tanji::gateway {

// REQUIRES: before the parts are added.
void add_restored_copy(Gateway& gateway, const std::filesystem::path& settings_file);
// Adds this place to the list. REQUIRES: the gateway is about to serve.
void note_own_place(Gateway& gateway);
// Begins the wait, unless the list has this place or is empty. REQUIRES: the database is a backup
// on which no gateway has started yet.
void hold_copy_if_moved(Gateway& gateway);

// Once this was false, it no longer reads the database.
bool is_unconfirmed_copy(Gateway& gateway);
// Says what waits, and how to end the wait.
Message unconfirmed_copy_text();
// Throws 409 `recovery_open` during the wait.
void need_real_gateway(Gateway& gateway);
// Ends the wait. Returns false if there was none.
bool confirm_copy(Database& db);

}  // namespace tanji::gateway
