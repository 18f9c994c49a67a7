// Browsers delete a site's storage, and with it the key: most when space is short, and those of iOS after seven days of
// use without a visit. Apps on the home screen are exempt from the seven days, but have a storage of their own.

/** Only Safari on iOS and iPadOS has this flag, and macOS has no touch screen. */
const { standalone } = navigator as { standalone?: boolean };
const isIos =
  /iPhone|iPad/.test(navigator.userAgent) ||
  (standalone !== undefined && navigator.maxTouchPoints > 1);

export const canExpire = (): boolean => isIos && !standalone;

/** Browsers within other apps, such as WeChat, cannot add a page, and do not call themselves Safari. */
export const homeScreenHelps = (): boolean => canExpire() && /Safari\//.test(navigator.userAgent);

let isAsked = false;

/** Asks once for each load of the page, because Firefox asks its user. The wallet works with any answer. */
export function askToPersist(): void {
  if (isAsked) return;
  isAsked = true;
  navigator.storage?.persist?.().catch(() => false);
}

// Without it, the icon on the home screen is a bookmark that opens Safari.
if (isIos)
  document.head.append(
    Object.assign(document.createElement('meta'), {
      name: 'apple-mobile-web-app-capable',
      content: 'yes',
    }),
  );
