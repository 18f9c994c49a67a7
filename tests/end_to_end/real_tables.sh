#!/usr/bin/env bash
# Real tables of rides, meters and charging sessions: an import expects as many records, micrograms
# and grams as recompute_tables.py, which shares no code with it. Skipped, with status 77, without
# the tables.
#
#     TANJI_SHARED_DATA=FOLDER tests/end_to_end/real_tables.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
"$here/../needs" shared_data
tables=$(cd "$TANJI_SHARED_DATA/real" && pwd)
umask 077
printf '%064d\n' 1 >salt.hex
printf '%064d\n' 2 >event.hex

# compare KIND TABLE MAP METHODOLOGY FACTORS REGION DAYS [OPTIONS]: foreign data, so only as a demo.
compare() {
    local kind=$1 table=$2 map=$3 days=$7 expected said
    local documents=(--methodology "$packs/$4.json" --factors "$packs/$5.json" --shift-days "$days")
    expected=$(python3 "$here/recompute_tables.py" "$kind" "$table" "${documents[@]}" \
        --distances metro-distances.csv)
    "$programs/tanji" --json import "$table" --map "$map" "${documents[@]}" --region "$6" --demo "${@:8}" \
        --dry-run --out out --account-salt salt.hex --event-key event.hex >said.json 2>said || true
    said=$(jq -r '"records \(.records) micrograms \(.expected_micrograms) grams " +
        "\(.expected_grams) rejected " +
        ([.rejected | to_entries[] | "\(.key) \(.value.count)"] | join(", "))' said.json)
    [ "$said" = "$expected" ] ||
        { cat said; echo "$table"; echo "expected: $expected"; echo "import:   $said"; exit 1; }
    echo "$kind: $said"
}

cat >mobike.toml <<'END'
operator = "MOBIKE"
zone = "Asia/Shanghai"
[columns]
account = "userid"
number = "orderid"
start = "start_time"
end = "end_time"
[inputs.distance_m]
from = ["start_location_y", "start_location_x"]
to = ["end_location_y", "end_location_x"]
END
cat >valleybike.toml <<'END'
operator = "VALLEYBIKE"
zone = "-04:00"
[columns]
account = "user_id"
number = "route_id"
start = "start_time"
end = "end_time"
[inputs.distance_m]
column = "path_m"
unit = "m"
END
cp "$packs/maps/metro-gates.toml" .

# The lengths of the ways are synthetic. Days are moved to years for which there are factors.
python3 "$here/recompute_tables.py" stations "$tables/metro-shenzhen/szmc.net-metro.csv" \
    >metro-distances.csv
compare mobike "$tables/bike-mobike-shanghai/mobike_shanghai_sample1.csv" mobike.toml \
    bike-demo factors 440300 3652
compare valleybike "$tables/bike-valleybike/trips_2018-06_2020-06.csv" valleybike.toml \
    bike-demo factors 440300 2922
compare gates "$tables/metro-shenzhen/szt_14_14.csv" metro-gates.toml \
    metro-shenzhen factors 440300 0
compare charging "$tables/ev-dundee/dundee_2018-06-06_2018-07-31.csv" charging-dundee \
    ev-session-gb factors-gb GB 0
for meter in 3 8; do
    compare meters "$tables/meter-london-halfhourly/MAC00000$meter.csv" meter-half-hourly \
        household-electricity factors 440300 4383 --zone UTC --operator LCL
done

for table in "$tables"/bike-citibike-jersey-city/JC-2016{04,1}-citibike-tripdata.csv; do
    compare citibike "$table" citibike bike-demo factors 440300 3652
done
echo "real_tables: ok"
