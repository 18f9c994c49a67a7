if (location.hash.startsWith('#/wallet')) for (const name of ["part-YZX3FSSC.js","part-7CE2PPW2.js","part-WT2W5BZS.js","part-T4ZK5KWP.js","part-XZ2LPZL5.js","part-WR2AZDMI.js","part-UIER7S5P.js"])
  document.head.append(Object.assign(document.createElement('link'), { rel: 'modulepreload', href: 'pages/' + name }));
