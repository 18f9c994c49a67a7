if (location.hash.startsWith('#/wallet')) for (const name of ["part-Y54LU47R.js","part-IA2YBPUW.js","part-G7ENG3HB.js","part-DTLIFSAE.js","part-4EXNSQGU.js","part-BI4UHGME.js","part-3MYWBSQ3.js"])
  document.head.append(Object.assign(document.createElement('link'), { rel: 'modulepreload', href: 'pages/' + name }));
