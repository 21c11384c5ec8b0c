/**
 * The room that a name needs, in pixels. It only chooses between layouts: in a wider font, the style sheet wraps what
 * does not fit.
 */

/** As a share of the font's size. */
const [letterWidth, boldLetterWidth] = [0.6, 0.66]

export const estimateTextWidth = ({ length }: string, fontSize: number, isBold = false): number =>
  length * fontSize * (isBold ? boldLetterWidth : letterWidth)

export const countFittingLetters = (width: number, fontSize: number): number =>
  Math.floor(width / (fontSize * letterWidth))
