// Rounds and compares amounts, which the API writes in decimal digits.

/**
 * How many grams to propose for a retirement, out of these: whole hundreds, because a round number belongs to no ride.
 * Everybody sees the amount. Null if there are fewer than a hundred.
 */
export function roundGrams(held: string): string | null {
  const hundreds = held.slice(0, -2);
  return hundreds && hundreds !== '0' ? `${hundreds}00` : null;
}

export const isLess = (a: string, b: string): boolean =>
  a.length === b.length ? a < b : a.length < b.length;
