// QR codes as pictures, and read from pictures.
import { encodeQR } from 'qr';
import decodeQR from 'qr/decode.js';
import { type View, html } from '../view.js';

/** The code as black squares on white, also in dark mode, because readers need it. */
export function Code({ text, title }: { text: string; title: string }): View {
  // The lowest level of correction gives the largest squares.
  const rows = encodeQR(text, 'raw', { ecc: 'low', border: 4 });
  const squares = rows.map((row, y) =>
    row.map((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : '')).join(''),
  );
  return html`<svg
    class="code"
    viewBox="0 0 ${rows.length} ${rows.length}"
    role="img"
    aria-label=${title}
  >
    <path class="paper" d="M0 0h${rows.length}v${rows.length}H0z" />
    <path d=${squares.join('')} />
  </svg>`;
}

const sidesTried = [1600, 2600, 900];

/** The text of the code in a picture. Null if there is none that can be read. */
export function readPicture(
  picture: CanvasImageSource,
  width: number,
  height: number,
): string | null {
  const canvas = document.createElement('canvas');
  const context = canvas.getContext('2d', { willReadFrequently: true });
  const greatest = Math.max(width, height);
  const sides = new Set(sidesTried.map((side) => Math.min(side, greatest)));
  for (const side of greatest ? sides : []) {
    canvas.width = Math.round((width * side) / greatest);
    canvas.height = Math.round((height * side) / greatest);
    context?.drawImage(picture, 0, 0, canvas.width, canvas.height);
    const image = context?.getImageData(0, 0, canvas.width, canvas.height);
    try {
      if (image) return decodeQR(image, { timeLimit: 500 });
    } catch {
      // another size may do
    }
  }
  return null;
}

/** An SVG is drawn large enough to read. As an image, it runs no script and loads nothing. */
export async function readPhoto(file: Blob): Promise<string | null> {
  const image = Object.assign(new Image(), { src: URL.createObjectURL(file) });
  const read = (): string | null => {
    const width = file.type === 'image/svg+xml' ? 1600 : image.width;
    return readPicture(image, width, (width * image.height) / image.width);
  };
  const text = await image
    .decode()
    .then(read)
    .catch(() => null);
  URL.revokeObjectURL(image.src);
  return text;
}
