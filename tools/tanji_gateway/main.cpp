// The entry point of `tanji-gateway`.

int main() {
    return 2;
}
