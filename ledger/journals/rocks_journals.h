#pragma once

namespace rocksdb {
class Env;
}  // namespace rocksdb

namespace tanji::ledger {

// The environment in which every RocksDB has to be opened.
//
// One flipped bit can give a record in a journal or manifest the type of a recycled file. RocksDB 9
// then reads that record again and again, and never opens. We recycle no files, so this environment
// gives such a record an unknown type. RocksDB then finds a wrong checksum, as for any other
// damage.
rocksdb::Env* environment_for_journals();

}  // namespace tanji::ledger
