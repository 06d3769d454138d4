#!/bin/sh
# Starts a new WordPress on 127.0.0.1:$PORT from the files in $WORDPRESS, and stops it when standard input closes.
# Its database has no TCP port. Prints `READY {"password": ...}`.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
PATH="$PATH:/usr/sbin"
cd "$DATA_DIR"
started=""
trap 'kill $started' EXIT

# Debian links some files to /etc and to other packages; the REST API needs none of them
cp -R "$WORDPRESS" site
find site -type l -delete
cp "$here/wp-config.php" site/
mkdir -p database/wordpress site/wp-content/themes

mariadbd --no-defaults --user="$(id -un)" --datadir="$PWD/database" --socket="$PWD/socket" --skip-networking \
    --skip-grant-tables --skip-innodb --default-storage-engine=MyISAM --skip-sync-frm &
started=$!
until [ -S socket ]; do
    kill -0 "$started"
    sleep 0.1
done

ready=$(php "$here/install.php")
php -q -d upload_max_filesize=8M -S "127.0.0.1:$PORT" -t site &
started="$started $!"
echo "READY $ready"
cat >/dev/null
