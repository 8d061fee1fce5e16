//! The picture `requests`.

sections! { $ requests_picture:
    {
    RequestsPicture: "requests", "requests";
    }
}
