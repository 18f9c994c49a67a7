if (location.hash.startsWith('#/wallet')) for (const name of ["part-4K4SHA2W.js","part-BY55IAZN.js","part-EDBQD4FS.js","part-H4RHQPWR.js","part-GTOHDB7O.js","part-TKSWBKDS.js","part-XVAUXIBN.js"])
  document.head.append(Object.assign(document.createElement('link'), { rel: 'modulepreload', href: 'pages/' + name }));
