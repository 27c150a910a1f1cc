/* The default browser of the trial's prefix: it only notes the address that it was given. */
#include <stdio.h>

int main(int count, char **arguments) {
    FILE *file = fopen("C:\\addresses.txt", "ab");
    return count != 2 || !file || fprintf(file, "%s\n", arguments[1]) < 0 || fclose(file);
}
