# shellcheck shell=bash
# Sourced by `x.d/package-test`: a county installs the archive as the Chinese manual says, loses its machine, and comes back.

city=(--data /srv/city --keys /srv/city-keys --listen 127.0.0.1:8081 --base-url http://127.0.0.1:8081)

browse() { page "$1" --cookie /srv/cookies --cookie-jar /srv/cookies "${@:2}"; }

lose_the_machine() {
  inside systemctl disable --now wugong.service wugong-backup.timer || true
  inside rm -rf /etc/wugong /var/lib/wugong /var/backups/wugong /usr/bin/wugong
  inside userdel wugong
}

the_archive_installs_and_its_first_page_makes_a_county() {
  local link
  inside dpkg --purge wugong
  lose_the_machine
  mkdir "$system/srv/archive"
  tar -xf "$(ARCHIVE_COMPRESSION=1 deploy/release/archive "$programs" "$scratch")" -C "$system/srv/archive" --strip-components=1

  link=$(inside /srv/archive/install --url https://wugong.example.cn --mirror /mnt/second --sms aliyun --mainland | grep -o '/setup/.*')
  soon browse "$link"
  browse "$link" -d 'operator=嘉禾县民政局&contact=0729-0000002&name=嘉禾县&code=429990&officer=柳清&login=liuqing' \
    -d 'township=官桥镇&village=竹溪村&village_code=429990101201' | grep -o 'AGE-SECRET-KEY[^<]*' >"$scratch/paper"
  browse "$link" -d step=confirm --data-urlencode "key=$(cat "$scratch/paper")" | has liuqing

  fails page "$link"
  page /privacy | has 嘉禾县民政局
  { inside wugong doctor || true; } | has /usr/share/fonts/wugong
}

a_need_a_witness_and_the_settings_reach_the_second_place() {
  browse /need -d 'form=7f1d2c3b-4a59-4687-9b0a-1c2d3e4f5a6b&for=&at=429990101201&where=村口&reply=slip&what=巷口的路灯不亮了' \
    --output /dev/null --write-out '%{url_effective}' | grep -o '/s/[0-9]*' >"$scratch/slip"

  inside wugong witness create --name 江临市 "${city[@]}"
  inside systemd-run --unit=city /srv/archive/files/usr/bin/wugong serve --migrate "${city[@]}"
  inside wugong witness register "$(inside wugong log status | sed -n 's/^key //p')" --name 嘉禾县 --address http://127.0.0.1:8080 "${city[@]}"
  inside wugong witness policy "${city[@]}" >"$system/etc/wugong/witness-policy.txt"
  echo 'witness_policy = "/etc/wugong/witness-policy.txt"' >>"$system/etc/wugong/settings.toml"
  soon inside wugong log sync

  inside systemctl start wugong-backup
  { inside wugong doctor || true; } | has /mnt/second/wugong-

  # This need comes after the night, so only a copy can save it.
  browse /need -d 'form=8f1d2c3b-4a59-4687-9b0a-1c2d3e4f5a6b&for=&at=429990101201&where=塘边&reply=slip&what=塘边的护栏松了' \
    --output /dev/null --write-out '%{url_effective}' | grep -o '/s/[0-9]*' >"$scratch/late-slip"
  inside systemctl start wugong-copy
  fails inside grep -rq -e AGE-SECRET-KEY -e 柳清 /mnt/second
}

folder_and_paper_bring_everything_back() {
  lose_the_machine
  inside /srv/archive/install --restore /mnt/second <"$scratch/paper"
  soon page /readyz

  page "$(cat "$scratch/slip")" | has 路灯
  page "$(cat "$scratch/late-slip")" | has 护栏
  inside wugong log sync | has 江临市
  inside wugong settings --explain | has 'service_origins = https://dysmsapi.aliyuncs.com'
  inside systemctl start wugong-backup
  [ "$(inside find /mnt/second -path '*/nights/*.night' | wc -l)" = 2 ]

  fails inside /srv/archive/install --restore /mnt/second <"$scratch/paper"
  inside /srv/archive/install
  soon page /readyz
}

the_old_disks_log_comes_along_and_a_wrong_paper_changes_nothing() {
  inside wugong keys create --backup-key-file /var/tmp/other.key
  lose_the_machine
  inside sh -c 'mkdir /var/lib/wugong && touch /var/lib/wugong/erased.log'

  { inside grep AGE-SECRET-KEY /var/tmp/other.key | inside /srv/archive/install --restore /mnt/second 2>&1 || true; } | has 打不开
  inside /srv/archive/install --restore /mnt/second <"$scratch/paper" | has 服务已启动
  soon page /readyz
  page "$(cat "$scratch/slip")" | has 路灯
}
