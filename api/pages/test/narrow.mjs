// What does not fit a phone. Nothing may have to be pushed sideways, also where something can be opened.
const phoneWidths = [320, 360];

/** The parts of the page that reach beyond the window, the outermost first. */
const beyond = ({ page }) =>
  page.evaluate(() => {
    for (const each of document.querySelectorAll('main details')) each.open = true;
    const nameOf = (element) => `<${element.localName} class="${element.getAttribute('class') ?? ''}">`;
    const isOut = (element) => {
      const { right, width } = element.getBoundingClientRect();
      return width > 1 && right > innerWidth + 1;
    };
    const found = [...document.querySelectorAll('body *')].filter(isOut).map(nameOf);
    if (document.documentElement.scrollWidth > innerWidth) found.unshift('the whole page');
    return found;
  });

/** Complaints about this page at all widths of phones. */
export async function tooWide(window, hash, widths = phoneWidths) {
  const complaints = [];
  const before = window.page.viewportSize();
  for (const width of widths) {
    await window.page.setViewportSize({ ...before, width });
    const found = await beyond(window);
    if (found.length) complaints.push(`${hash} does not fit ${width} pixels: ${found.slice(0, 3).join(', ')}`);
  }
  await window.page.setViewportSize(before);
  return complaints;
}
