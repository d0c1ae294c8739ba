set -e -o pipefail
trap 'echo "failed: $BASH_COMMAND" >&2' ERR

run() { '@JAVA@' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC @CLASSES@ "$@"; }

# Servers answer in the background, so that the next commands find them.
partita() {
  case "$1 $2" in
    server\ * | gateway\ * | 'cluster demo') serve "$@" ;;
    *) run @COMMAND@ "$@" ;;
  esac
}

servers=()
serve() {
  local output line
  case " $* " in *' --port'*) ;; *) set -- "$@" --port 8000 ;; esac
  exec {output}< <(exec '@JAVA@' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC @CLASSES@ @COMMAND@ "$@" 2>&1)
  servers+=($!)
  while read -r line <&"$output"; do
    printf '%s\n' "$line" >&2
    case "$1 $line" in *'JDBC: '* | *' Then: '* | 'gateway PostgreSQL: '*) cat <&"$output" >/dev/null & return ;; esac
  done
  return 1
}

stop() {
  local server
  for server in "${servers[@]}"; do
    kill "$server" 2>/dev/null && tail --pid="$server" -f /dev/null
  done
}
trap stop EXIT

# java -jar .../partita.jar ARGUMENTS, java -cp JAR Program.java
java() {
  case "$1" in
    -jar) shift 2; partita "$@" ;;
    -cp) shift 2; run "$@" ;;
    *) run "$@" ;;
  esac
}

# mvn -q [-Dname=value] [compile] GOAL
mvn() {
  case "$2" in
    -D*) run "$2" @MAVEN@ "$@" ;;
    *) run @MAVEN@ "$@" ;;
  esac
}

# A script of a page runs in a subshell, which has these functions.
bash() { (. "$@"); }

python3() { command '@PYTHON@' "$@"; }
save() { mkdir -p "$(dirname "$1")" && cat >"$1"; }

# Clients take no credentials from the machine, and npm installs into the folder of the page.
export AWS_EC2_METADATA_DISABLED=true AWS_CONFIG_FILE=/dev/null AWS_SHARED_CREDENTIALS_FILE=/dev/null
unset AWS_PROFILE AWS_SESSION_TOKEN
npm() { command npm --prefix . --no-audit --no-fund --no-update-notifier "$@"; }

@SCRIPT@
