#include "tools/gateway/office/alarm_ends.h"

#include "tests/gateway_tables/table_test.h"
#include "tools/gateway/core/alarms.h"
#include "tools/gateway/office/cases.h"
#include "tools/gateway/provider/facts/deliveries.h"
#include "tools/gateway/provider/ride_table/ride_table.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::gateway {
namespace {

class AlarmEnds : public TableTest {
public:
    AlarmEnds() {
        db.upgrade("office", office_part().schema);
        db.upgrade("rides", ride_schema());
        add_delivery_encodings(db);
        db.upgrade("verdicts", verdicts_part().schema);
        create_alarm_causes(db);
    }

    void raise(const std::string& kind, const std::string& cause = "a", TimeS time = 0) {
        db.run("INSERT INTO alarm_causes VALUES ($1, $2, $3, 1)", {kind, cause, time});
        open_case(db, {.source = "alarm", .kind = kind, .topic = "alarm " + kind});
    }
    std::string open_at(TimeS time) {
        close_ended_alarms(db, time);
        return db
            .one(
                "SELECT group_concat(kind, ' ') AS kinds FROM"
                " (SELECT kind FROM cases WHERE closed IS NULL ORDER BY id)"
            )
            .value()
            .text("kinds");
    }
    // Writes the row as release 0.6.0 does.
    DeliveryRow hold(int id, const std::string& reason) {
        db.run(
            "INSERT INTO deliveries (id, scene, name, name_key, fingerprint, map, arrived, as_of,"
            " is_dated, state, reason) VALUES ($1, '', '', '', '', '', 0, 0, 0, 'held', $2)",
            {id, reason}
        );
        return find_delivery(db, "WHERE id = $1", {id}).value();
    }
    void decide(DeliveryRow file, const std::string& state) {
        file.state = state;
        transact(update_delivery, file, false);
    }
};

TEST_F(AlarmEnds, EachDoubtOfAHeldFileKeepsItsCaseOpen) {
    DeliveryRow file = hold(1, "");
    file.doubts = {Doubt::count_differs, Doubt::number_reused};
    decide(file, "held");
    EXPECT_EQ(find_delivery(db, "WHERE reason = 'count_differs'", {}).value().doubts, file.doubts);
    for (const char* kind : {"count_differs", "number_reused", "same_name", "file_held"}) {
        raise(kind);
    }
    EXPECT_EQ(open_at(1), "count_differs number_reused");
    decide(file, "live");
    EXPECT_EQ(open_at(1), "");
    EXPECT_FALSE(db.one("SELECT id FROM cases WHERE outcome <> 'obsolete'"));
}

TEST_F(AlarmEnds, TheReasonOfAnOlderReleaseIsADoubt) {
    EXPECT_EQ(hold(1, "same_name").doubts, std::vector{Doubt::same_name});
    raise("same_name");
    EXPECT_EQ(open_at(1), "same_name");
}

TEST_F(AlarmEnds, ThatOfHeldFilesLastsUntilTheLastIsDecided) {
    raise("file_held");
    for (const DeliveryRow& file : {hold(1, "asked"), hold(2, "asked")}) {
        EXPECT_EQ(file.reason(), "asked");
        EXPECT_EQ(open_at(1), "file_held");
        decide(file, "withdrawn");
    }
    EXPECT_EQ(open_at(1), "");
}

TEST_F(AlarmEnds, PastEventsWaitForAPerson) {
    raise("rows_invalid");
    raise("rows_invalid", "past");
    raise("few_taken");
    raise("verdict_missing");
    EXPECT_EQ(open_at(1'000'000), "rows_invalid few_taken verdict_missing");
}

TEST_F(AlarmEnds, ThatOfRejectedRowsEndsWithTheirRepair) {
    raise("rows_invalid");
    db.run("INSERT INTO reject_counts VALUES ('distance_unknown', '', '', 1)");
    EXPECT_EQ(open_at(1), "rows_invalid");
    db.run("UPDATE reject_counts SET reason = 'too_fast'");
    EXPECT_EQ(open_at(1), "");
}

TEST_F(AlarmEnds, ARepeatedOneEndsWhenAllItsCausesAreSilent) {
    raise("node_clock");
    raise("node_clock", "b", 100);
    raise("inbox_unread");
    EXPECT_EQ(open_at(280), "node_clock inbox_unread");
    EXPECT_EQ(open_at(281), "inbox_unread");
    EXPECT_EQ(open_at(1'801), "");
}

TEST_F(AlarmEnds, ACauseThatArisesDuringTheJobStays) {
    raise("verdict_conflicts", "a", 5);
    EXPECT_EQ(open_at(5), "verdict_conflicts");
    EXPECT_EQ(open_at(6), "");
}

}  // namespace
}  // namespace tanji::gateway
