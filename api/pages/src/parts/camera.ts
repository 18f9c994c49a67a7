// Looks through the camera until it sees a code that is wanted.
import { say } from '../text.js';
import { type View, html, useEffect, useState } from '../view.js';
import { readPicture } from './code.js';

interface Looking {
  take: (text: string) => void;
  /** There is no camera, or nobody allows its use. */
  fail: () => void;
  accepts: (text: string) => boolean;
}

const pauseMs = 150;

export function Camera({ take, fail, accepts }: Looking): View {
  const [player, setPlayer] = useState<HTMLVideoElement | null>(null);
  useEffect(() => {
    if (!player) return undefined;
    let timer = 0;
    let stream: MediaStream | null = null;
    let isOpen = true;
    const look = (): void => {
      const text = readPicture(player, player.videoWidth, player.videoHeight);
      if (text && accepts(text)) take(text);
      else timer = window.setTimeout(look, pauseMs);
    };
    const video = { facingMode: 'environment', width: { ideal: 1920 }, height: { ideal: 1080 } };
    const opened = navigator.mediaDevices?.getUserMedia({ video }) ?? Promise.reject(new Error());
    opened
      .then(async (made) => {
        stream = made;
        player.srcObject = made;
        await player.play();
        if (isOpen) look();
        else made.getTracks().forEach((track) => track.stop());
      })
      .catch(() => isOpen && fail());
    return () => {
      isOpen = false;
      clearTimeout(timer);
      stream?.getTracks().forEach((track) => track.stop());
    };
  }, [player]);
  return html`<video
    ref=${setPlayer}
    muted
    playsinline
    aria-label=${say('相机', 'Camera')}
  ></video>`;
}
