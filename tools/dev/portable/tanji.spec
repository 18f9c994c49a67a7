# The portable folder as an RPM. portable.sh defines tanji_version and tanji_licences, and exports TANJI_FOLDER.
# rpmbuild must not strip or compress files, because SHA256SUMS lists them.
%global __os_install_post %{nil}
%global _build_id_links none
%global _buildhost localhost
%global use_source_date_epoch_as_buildtime 1
%global clamp_mtime_to_source_date_epoch 1

Name: tanji
Version: %{tanji_version}
Release: 1
Summary: Shared ledger for carbon credits and points
License: %{tanji_licences}
# Otherwise the package would offer its own libc to the system.
AutoReqProv: no
Requires: /bin/sh, coreutils
Requires(post): /usr/sbin/useradd, coreutils, grep

%description
Tanji's node, gateway, command line and manual, with all their libraries.
Installing starts nothing: see /opt/tanji/README.txt. Removing leaves settings,
keys and data.

%install
DESTDIR="$RPM_BUILD_ROOT" "$TANJI_FOLDER/setup" step copy_files

%post
/opt/tanji/setup step configure

%preun
# An upgrade leaves services running. A failure here would make the package unremovable.
if [ "$1" = 0 ]; then
    /opt/tanji/setup step stop_services || echo "warning: Tanji's services may still run: stop them" >&2
fi

%postun
if [ -d /run/systemd/system ]; then systemctl daemon-reload; fi

%files
%defattr(-,root,root,-)
/opt/tanji
/usr/bin/*
/usr/lib/systemd/system/*
/usr/share/doc/*
/usr/share/man/man1/*
/usr/share/bash-completion/completions/*
/usr/share/zsh/site-functions/*
