// In a frame, the page sends its height to the page around it whenever that changes. The height is
// no secret, so any origin may receive it.
if (parent !== window) {
  const root = document.documentElement;
  new ResizeObserver(() => {
    // Until there is a picture, the frame keeps the height that it was given.
    if (!document.querySelector("#loading, #static-page, .stage-blank")) {
      parent.postMessage({ faultlineHeight: Math.ceil(root.getBoundingClientRect().height) }, "*");
    }
  }).observe(root);
}
