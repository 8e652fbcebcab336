// Lets one press of a button start one action.

/** @param {Event} event */
function discard(event) {
  event.preventDefault();
  event.stopPropagation();
}

/**
 * Listeners for an element that contains such buttons. They discard the rest of a double click and the repetitions of a held
 * key, which would reach the button that has meanwhile taken the place of the first.
 */
export const PRESSED_ONCE = {
  onClickCapture: (/** @type {MouseEvent} */ event) => {
    if (event.detail > 1 && event.target instanceof Element && (event.target.closest("button") || event.target === event.currentTarget)) {
      discard(event);
    }
  },
  onKeydownCapture: (/** @type {KeyboardEvent} */ event) => {
    if (event.repeat && event.key === "Enter" && !(event.target instanceof HTMLTextAreaElement)) {
      discard(event);
    }
  },
};
